/* replace.h -- begins a function that the linker puts in place of another, which stays __real_NAME.
 * CMakeLists.txt must list the name. */
#ifndef TL_TEST_REPLACE_H
#define TL_TEST_REPLACE_H

#define REPLACE(type, name, parameters)                                                            \
    type __real_##name parameters;                                                                 \
    type __wrap_##name parameters;                                                                 \
    type __wrap_##name parameters

#endif
