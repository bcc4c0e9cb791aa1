/* Describes events and webhooks in the OpenAPI document. */
#include "events.h"

#include "request/describe.h"

static const char event[] =
    "{'type': 'object', 'description': 'A record of the ledger, as a CloudEvent',"
    " 'required': ['specversion', 'id', 'type', 'source', 'time', 'data'], 'properties': {"
    "  'specversion': {'type': 'string', 'enum': ['1.0']},"
    "  'id': {'type': 'string', 'description': 'never that of another record, even after a "
    "restore'},"
    "  'type': {'type': 'string', 'description': 'such as tallystick.payment'},"
    "  'source': {'type': 'string', 'description': 'the ledger'},"
    "  'time': {'type': 'string', 'format': 'date-time', 'description': 'when it was recorded'},"
    "  'timestamp': {'type': 'string', 'format': 'date-time', 'description': 'the same, in a "
    "webhook'},"
    "  'subject': {'type': 'string', 'description': 'the id of the case, if it has one'},"
    "  'data': {'$ref': '#/components/schemas/EventData'}}}";

static const char data[] =
    "{'type': 'object', 'required': ['leaf', 'height', 'kind', 'type', 'body'], 'properties': {"
    "  'leaf': {'type': 'integer', 'format': 'int64', 'description': 'the number of the record'},"
    "  'height': {'type': 'integer', 'format': 'int64', 'description': 'of its block'},"
    "  'kind': {'type': 'string', 'enum': ['entry', 'decision']},"
    "  'type': {'type': 'string', 'description': 'such as PAYMENT'},"
    "  'no_effect': {'type': 'string', 'enum': ['denied', 'duplicate', 'deferred']},"
    "  'case': {'type': 'string'},"
    "  'number': {'type': 'string', 'description': 'the client account number'},"
    "  'currency': {'type': 'string', 'description': 'of the case, such as USD'},"
    "  'date': {'type': 'string', 'description': 'the day on which it took effect'},"
    "  'at': {'type': 'string', 'description': 'the local time, if the entry has one'},"
    "  'author': {'type': ['string', 'integer'], 'description': 'the member that wrote the entry'},"
    "  'ref': {'type': 'string'}, 'rule': {'type': 'string'}, 'citation': {'type': 'string'},"
    "  'inputs': {'type': 'array', 'items': {'type': 'integer', 'format': 'int64'},"
    "   'description': 'the records that a decision follows from'},"
    "  'body': {'type': 'object', 'additionalProperties': true,"
    "   'description': 'the fields of its type'}}}";

static const char webhook[] =
    "{'operationId': 'receive_event', 'summary': 'Receive an event', 'tags': ['events'],"
    " 'description': 'Sent to each address in serve.yaml, at least once and in order, and signed by"
    " Standard Webhooks.', 'security': [], 'parameters': ["
    "  {'name': 'webhook-id', 'in': 'header', 'required': true, 'schema': {'type': 'string'},"
    "   'description': 'the id of the event, the same in each attempt'},"
    "  {'name': 'webhook-timestamp', 'in': 'header', 'required': true,"
    "   'schema': {'type': 'integer'}, 'description': 'the Unix time of this attempt'},"
    "  {'name': 'webhook-signature', 'in': 'header', 'required': true,"
    "   'schema': {'type': 'string'}, 'description': 'a signature of scheme v1 for each secret'}],"
    " 'requestBody': {'required': true, 'content': {'application/json': {'schema':"
    "  {'$ref': '#/components/schemas/Event'}}}},"
    " 'responses': {'2XX': {'description': 'Taken; the next event follows'},"
    "  '410': {'description': 'Stop until a person resumes the webhook'},"
    "  'default': {'description': 'Try again later, not before a Retry-After'}}}";

void tl_events_describe(struct tl_json *operation, struct tl_json *document)
{
    struct tl_json *list = tl_doc_literal("{'type': 'array'}");

    tl_doc_put(document, "components schemas EventData", tl_doc_literal(data));
    tl_json_set(list, "items", tl_doc_schema(document, "Event", tl_doc_literal(event)));
    tl_doc_put(operation, "responses 200", tl_doc_content("The events", tl_op_events.media, list));
    tl_doc_put(operation, "responses 200 headers Link",
               tl_doc_literal("{'description': 'the next request', 'schema': {'type': 'string'}}"));
    tl_doc_put(operation, "responses 410 description",
               tl_json_str("The ledger does not have that event, or the node has pruned it"));
    tl_doc_put(document, "webhooks event post", tl_doc_literal(webhook));
}
