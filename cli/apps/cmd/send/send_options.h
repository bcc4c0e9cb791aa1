/* send_options.h -- what the commands of the program tally-send share. */
#ifndef TL_SEND_OPTIONS_H
#define TL_SEND_OPTIONS_H

#define TL_SEND_PROGRAM "tally-send"
#define TL_OPT_SETTINGS                                                                            \
    {                                                                                              \
        "config", "FILE", "the settings (default: send.yaml beside the genesis file)"              \
    }

#endif
