# Figures and filings.
tl_module(reports USES member HEADERS bureaus compliance learn months portfolio remittance reports trust)
