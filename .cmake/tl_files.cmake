# Writes the files of the folder IN into the C file OUT: the array NAME of struct TYPE {name, text}, which HEADER declares.
# An item without a name ends it.
file(GLOB_RECURSE names RELATIVE ${IN} ${IN}/*.txt ${IN}/*.html ${IN}/*.json ${IN}/*.css ${IN}/*.yaml)
set(texts "")
set(items "")
foreach(name IN LISTS names)
    string(MAKE_C_IDENTIFIER "file_${name}" id)
    file(READ ${IN}/${name} bytes HEX)
    string(REGEX REPLACE "(................................)" "\\1\n" bytes "${bytes}")
    string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
    string(APPEND texts "static const unsigned char ${id}[] = {\n${bytes}0x00};\n")
    string(APPEND items "    {\"${name}\", (const char *)${id}},\n")
endforeach()
file(WRITE ${OUT} "#include \"${HEADER}\"\n\n${texts}\nconst struct ${TYPE} ${NAME}[] = {\n${items}    {NULL, NULL}};\n")
