# How a message leaves, and a reply arrives: email, letters in print, and the vendors of texts and calls.
# Only the programs that send link it, because its libraries take long to load.
tl_module(delivery USES desk
    PRIVATE_LINK tl_curl PkgConfig::GMIME PkgConfig::PANGO PkgConfig::QPDF m resolv)
