# Figures and filings.
tl_module(reports USES member HEADERS bureau_disputes bureaus compliance forecast learn months portfolio remittance reports tradelines trust
    PRIVATE_LINK m Threads::Threads)
set_source_files_properties(learn/solver.c PROPERTIES INCLUDE_DIRECTORIES "${LINEAR_INCLUDE_DIR}"
    COMPILE_DEFINITIONS $<TARGET_PROPERTY:tl_linear,INTERFACE_COMPILE_DEFINITIONS>)
