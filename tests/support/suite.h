/* suite.h -- turns the main of a test file into a suite of its folder's program
 * (.cmake/tl_suites.cmake).
 *
 * The build includes this before the file, and defines TL_SUITE_MAIN.  The file may declare main
 * with or without arguments. */
#ifndef TL_TEST_SUITE_H
#define TL_TEST_SUITE_H

int TL_SUITE_MAIN(int argc, char **argv);
#define main(...) TL_SUITE_MAIN([[maybe_unused]] int argc, [[maybe_unused]] char **argv)

#endif
