# Writes the text files of the folder IN, in the order of their names, as tl_grammar_tables of the C file OUT.
file(GLOB names RELATIVE ${IN} ${IN}/*.txt)
set(arrays "")
set(rows "")
foreach(name IN LISTS names)
    string(MAKE_C_IDENTIFIER "table_${name}" array)
    file(READ ${IN}/${name} bytes HEX)
    string(REGEX REPLACE "(................................)" "\\1\n" bytes "${bytes}")
    string(REGEX REPLACE "([0-9a-f][0-9a-f])" "0x\\1," bytes "${bytes}")
    string(APPEND arrays "static const unsigned char ${array}[] = {\n${bytes}0x00};\n")
    string(APPEND rows "    {\"${name}\", (const char *)${array}},\n")
endforeach()
file(WRITE ${OUT} "#include \"intents/grammar.h\"\n\n${arrays}\n"
    "const struct tl_grammar_table tl_grammar_tables[] = {\n${rows}    {NULL, NULL}};\n")
