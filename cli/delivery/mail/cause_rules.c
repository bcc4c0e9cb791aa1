/* The meanings of statuses (RFC 3463, 7372 and 7505, Microsoft's and Google's) and of servers'
 * words.
 *
 * A dead address is not written to again, so each sign of another cause comes before it.  A fault
 * of ours stops all email, so a filter that only this recipient has comes before that. */
#include "private.h"

#define DEAD        .cause = TL_CAUSE_NO_ADDRESS
#define FULL        .cause = TL_CAUSE_FULL
#define FILTER      .cause = TL_CAUSE_POLICY
#define PASSING     .cause = TL_CAUSE_PASSING
#define OURS(name)  .fault = TL_MAIL_FAULT_##name
#define IN_A_BOUNCE .source = TL_SAID_IN_A_BOUNCE
#define OUR_SERVER  .source = TL_SAID_BY_OUR_SERVER

#define MAILBOX "user|recipient|mailbox|address|account|alias|rcpt|tried to reach"
#define MISSING                                                                                    \
    "unknown|not found|not known|not exist|does not exist|doesnt exist|no longer exist|"           \
    "not be found|couldnt be found|cannot be found|wasnt found|not recogni|not valid|invalid"
#define LISTED "blacklist|black list|blocklist|block list|denylist|deny list"
#define RELAYING                                                                                   \
    "relaying|relay access|relay not|relay denied|to relay|not relay|no relay|rcpthosts"
/* The server had not yet heard who the recipient is. */
#define BEFORE_RECIPIENT                                                                           \
    "after mail from|to mail from|our mail from|rejected mail from|mail from command|"             \
    "after mail command|after pipelined mail from|sender was rejected|name was rejected|"          \
    "initial connection|greeting failed|refused to talk|after helo|after ehlo"

const struct tl_cause_rule tl_cause_rules[] = {
    {OURS(SEND_AS), .statuses = "5.7.60 5.2.252"},
    {OURS(SEND_AS), .words = "sendasdenied|send as denied|to send as|send mail as|not owned by|"
                             "sender login mismatch|to send on behalf"},

    /* ---- the recipient's own rules, in words like those for our faults ---- */
    {FILTER, IN_A_BOUNCE, .words = LISTED "|blocked|banned|rejected|refused",
     .then = "by recipient|by the recipient|by user|by the user|by this user|for this recipient",
     .unless = "recipient domain|recipients domain|recipient server|recipients email"},
    {FILTER, IN_A_BOUNCE, .words = "personal|recipients|users|local|my ",
     .then = LISTED "|blocked sender"},
    {FILTER, IN_A_BOUNCE, .words = "sender address rejected|sender rejected|client host rejected",
     .then = "access denied|" LISTED "|blocked$|not allowed", .unless = "dnsbl|using"},
    {FILTER, .words = "resolver rst|spam classification|recipient preferences|blocked senders|"
                      "permission to post|not a member|transport rules|mail flow rule"},
    {FILTER, IN_A_BOUNCE,
     .statuses = "5.7.12 5.7.124 5.7.129 5.7.133 5.7.134 5.7.135 5.7.136 5.7.193 5.7.513 5.7.703"},

    /* ---- ours ---- */
    {OURS(SUSPENDED), .statuses = "5.7.501 5.7.502 5.7.503 5.7.705 5.7.708 5.7.750"},
    {OURS(SUSPENDED), .words = "bad outbound sender|sending paused|sending suspended|"
                               "sending is paused|recognized as a valid sender"},
    {OURS(SUSPENDED), .words = "your account|your domain",
     .then = "suspended|disabled|blocked|locked", .with = "sending|outgoing|outbound"},
    {OURS(LIMIT), .statuses = "5.1.90 5.7.232 5.7.233 5.7.236"},
    {OURS(LIMIT), .words = "sending limit|sending quota|sending rate|limit for sending|relay quota|"
                           "relay limit|submissionquotaexceeded|daily message quota|"
                           "submission rate|max emails per|senders quota|sender quota"},
    {OURS(DMARC), .words = "dmarc|unauthenticated email from|have authentication information"},
    {OURS(DMARC), .words = "spf ", .with = "dkim"},
    {OURS(SPF), .words = "spf |sender policy framework|invalid ip for sending"},
    {OURS(DKIM), .words = "dkim", .unless = "duplicate header"},
    {OURS(DMARC), .statuses = "X.7.26 X.7.32 X.7.40 5.7.509 5.7.515"},
    {OURS(SPF), .statuses = "X.7.23 X.7.24"},
    {OURS(DKIM), .statuses = "X.7.20 X.7.21 X.7.22 X.7.30"},
    {OURS(HOST_NAME), .statuses = "X.7.25"},
    {OURS(HOST_NAME), .words = "reverse dns|reverse hostname|reverse lookup|rdns |ptr |"
                               "find your hostname|helo command rejected|name was rejected|"
                               "ip name lookup failed|invalid helo|bad helo|invalid ehlo"},
    {OURS(BLOCKLIST), .statuses = "X.7.28 5.7.511 5.7.606"},
    {OURS(BLOCKLIST), .words = "dnsbl|rbl |spamhaus|spamcop|blocked using|banned sending ip|"
                               "reputation|user complaints|your internet service provider"},
    {OURS(BLOCKLIST), .words = "ip |client host|your server|your network|sending server",
     .then = LISTED "|blocked|listed|banned"},
    {OURS(SENDER), .statuses = "X.1.7 X.1.8"},
    {OURS(SENDER), .statuses = "5.7.27", .unless = "host does not accept"},
    {OURS(SENDER), .words = "sender address rejected|sender verif|verification failed for|"
                            "domain of sender|address is not verified|verified sender"},
    {OURS(SENDER), .words = "sender |senders |from address|from domain|return path",
     .then = MISSING "|not verified|must exist|must resolve|does not resolve",
     .unless = "to sender|original sender|sender recipient|sender rcpt"},
    {OURS(SENDER), .words = "invalid sender|unknown sender|unroutable sender|unrouteable sender|"
                            "unverified sender|bad sender|invalid from address"},
    {OURS(SENDER), .words = BEFORE_RECIPIENT, .with = MISSING "|no such"},
    {OURS(LOGIN), .statuses = "5.7.8 5.7.57 5.7.139"},
    {OURS(LOGIN), .words = "sasl authentication failed|smtp auth|must issue a starttls"},
    {OURS(LOGIN), .statuses = "5.7.0 5.5.1", .words = "authentication required"},
    {OURS(LOGIN), OUR_SERVER,
     .words = RELAYING "|authenticat|unauthenticated|auth required|log in|login|starttls|"
                       "client host"},
    {OURS(SENDER), OUR_SERVER,
     .words = "sender address|sender rejected|sender domain|from address|mail from|not verified"},

    /* ---- the address may be good ---- */
    {FULL, .statuses = "X.2.2"},
    {FULL, .words = "quota|overquota|out of storage|insufficient storage|storage allocation|"
                    "mailbox exceed|mailbox size|mailboxfull|space not enough"},
    {FULL, .words = "mailbox|inbox|mailfolder|mail folder|mail box", .then = "full "},
    {DEAD, .statuses = "5.4.1", .words = "recipient address rejected access denied"},
    {PASSING, IN_A_BOUNCE, .words = RELAYING, .unless = "relay recipient table"},
    {PASSING, .words = "at a rate|rate limit|too many|greylist|graylist|procmail|pipe to|"
                       "no such file|hop count|routing loop|mail loop|loops back|"
                       "temporarily|try again later"},
    {FILTER, .words = "spam|block|" LISTED "|policy|policies|virus|denied|not authorized|"
                      "not allowed|prohibited|banned|unsolicited|content rejected|"
                      "authentication required|unauthenticated"},
    {FILTER, .words = "too large|too big|size limit|size exceeds|length exceeds|line limit"},
    {FILTER, .words = BEFORE_RECIPIENT "|sender rejected|client host"},

    /* ---- dead ---- */
    {DEAD, .statuses = "5.1.1 5.1.2 5.1.3 5.1.6 5.1.10 5.1.351 5.4.310"},
    {DEAD, .words = MAILBOX, .then = MISSING, .unless = "unknown error|ip address not"},
    {DEAD,
     .words = "unknown|invalid|no such|nonexistent|non existent|illegal|not a valid|"
              "no valid|bad destination",
     .then = MAILBOX "|local part|person", .unless = "unknown address error"},
    {DEAD, .words = "user unknown|unknown user|no such user|recipientnotfound|no mailbox|"
                    "wasnt found at|not our user|not our customer|user doesnt have a|"
                    "not listed in domino|not listed in public|unrouteable address|"
                    "unroutable address|no longer on server|no forwarding address|"
                    "requested action not taken mailbox unavailable"},
    {DEAD, .words = MAILBOX,
     .then = "disabled|inactive|deactivated|discontinued|has moved|"
             "has been closed|deleted|no longer active|no longer in use"},
    {DEAD, .words = "disabled|inactive", .then = MAILBOX},
    {DEAD, .words = "host |domain ", .then = MISSING "|does not accept mail",
     .unless = "try again|invalid domain name"},
    {DEAD, .statuses = "5.4.4", .words = "invalid|illegal", .then = "domain|host"},
    {DEAD, .words = "no such domain|no such host|unknown host|nxdomain|null mx|nullmx|"
                    "no smtp service|couldnt find any host|couldnt find a mail exchanger|"
                    "unrouteable mail domain|no mx "},
    {DEAD, .words = "usuario desconocido|usuario no existe|utilisateur inconnu|"
                    "destinataire inconnu|destinataire invalide|unbekannter empfänger|"
                    "benutzer unbekannt|ディレクトリには見つかりません|"
                    "ディレクトリのリストにありません"},
    /* Cisco's gateways, after asking the directory. */
    {DEAD, .statuses = "5.1.0", .words = "address rejected$"},
    {DEAD, IN_A_BOUNCE, .words = "recipient address rejected$"},

    /* ---- weaker signs ---- */
    {FILTER, .statuses = "5.7.0 5.7.1 5.7.7 5.7.9 5.2.3 5.3.4 5.6.0"},
    {PASSING, .words = "timed out|timeout|connection refused|expired|too long|for a long time|"
                       "giving up|not responding|not reachable|unreachable|unable to connect|"
                       "requests to connect|frozen|locked|suspended"},
    {.cause = TL_CAUSE_UNKNOWN}};
