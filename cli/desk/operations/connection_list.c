/* Describes the list of connections, one of them, and its removal. */
#include "input.h"

#include "tl/connection_list.h"

static const struct tl_param params[] = {
    TL_PARAM("name", "the connection", TEXT, .required = true, .max = 32), TL_PARAM_END};

const struct tl_operation tl_op_connect_list = {
    TL_LOOKUP("list_connections", tl_connect_list, tl_no_params, &tl_connect_list_shape),
    .summary = "List the connections to the books and the bank"};

const struct tl_operation tl_op_connect_show = {
    TL_LOOKUP("get_connection", tl_connect_show, params, &tl_connect_show_shape),
    .summary = "Show a connection, and the books' total beside ours"};

const struct tl_operation tl_op_connect_remove = {
    TL_CHANGE("remove_connection", tl_connect_remove, params, &tl_connect_remove_shape,
              TL_MAY_VAULT),
    .summary = "Remove a connection, and keep its cases"};
