# Writes the file IN as the string NAME, which compile.h declares, of the C file OUT.
file(READ ${IN} bytes HEX)
string(REGEX REPLACE "(................................)" "\\1\n" bytes "${bytes}")
string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
file(WRITE ${OUT} "#include \"compile.h\"\n\nconst unsigned char ${NAME}[] = {\n${bytes}0x00};\n")
