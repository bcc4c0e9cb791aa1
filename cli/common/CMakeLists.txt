# Tools that know nothing about debts.
if(PQ_FOUND)
    set(unused db/db_no_postgres.c)
else()
    set(unused db/db_postgres.c db/libpq.c)
endif()
tl_module(common
    HEADERS basics json listener order result stored_values template
    WITHOUT ${unused}
    LINK tl_ledger tl_contracts tl_host PkgConfig::GLIB
    PRIVATE_LINK tl_csv tl_curl PkgConfig::JANSSON PkgConfig::UTF8PROC PkgConfig::ZLIB PkgConfig::EXPAT PkgConfig::SODIUM
        PkgConfig::CJOSE PkgConfig::SECCOMP PkgConfig::CRYPTO PkgConfig::QRENCODE PkgConfig::SQLITE $<$<BOOL:${PQ_FOUND}>:tl_pq> m Threads::Threads)
set_source_files_properties(intake/zip_job.c PROPERTIES INCLUDE_DIRECTORIES "${ZIP_INCLUDE_DIRS}"
    COMPILE_DEFINITIONS $<TARGET_PROPERTY:tl_zip,INTERFACE_COMPILE_DEFINITIONS>)
