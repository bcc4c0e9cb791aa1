# Twilio's API for texts and automated calls.  Name this file in the settings, as docs/guides/texts.md shows;
# your own values go there.  Twilio does not carry texts for third-party debt collection.
login: basic
languages: {en: en-US, es: es-US}

errors:
  code: code
  opted_out: [21610]
  # Invalid (21211, 21217), or not a mobile number (21614, 21635, 30006).
  bad_number: [21211, 21217, 21614, 21635, 30006]
  # The login (20003), or the number that you send from.
  down: [20003, 21210, 21212, 21213, 21601, 21603, 21606, 21607, 21659, 21660]
  # A toll-free number that is not verified (30032), or a local one without an active A2P 10DLC campaign.
  unregistered: [30032, 30033, 30034, 30035]
  # Suspended (10001, 20005, 30002, 30037), or a trial that reaches only verified numbers (21219, 21608).
  account: [10001, 20005, 21219, 21608, 30002, 30037]
  # A daily limit.
  limit: [30023, 30027, 63038]
  # The account's geographic permissions exclude the number.
  region: [21215, 21408]

texts:
  send:
    url: /2010-04-01/Accounts/{account}/Messages.json
    form:
      To: "{to}"
      From: "{from}"
      Body: "{text}"
      # Seconds.  Otherwise a text can wait ten hours in Twilio's queue and arrive at night.
      ValidityPeriod: 900
    id: sid
  result:
    url: /2010-04-01/Accounts/{account}/Messages/{tracking}.json
    status: status
    code: error_code
    time: date_updated
    statuses:
      pending: [accepted, scheduled, queued, sending, sent]
      delivered: [delivered, read]
      failed: [failed, undelivered, canceled, partially_delivered]
  replies:
    url: /2010-04-01/Accounts/{account}/Messages.json?To={from}&DateSent%3E={since_date}&PageSize=200
    list: messages
    next: next_page_uri
    id: sid
    from: from
    text: body
    time: date_created
    direction: direction
    outgoing: [outbound-api, outbound-call, outbound-reply]

calls:
  send:
    url: /2010-04-01/Accounts/{account}/Calls.json
    form:
      To: "{to}"
      From: "{from}"
      MachineDetection: DetectMessageEnd
      Twiml: >-
        <Response><Gather input="dtmf" numDigits="1" timeout="6" action="{key_url}"><Say
        language="{language}">{text}</Say></Gather></Response>
    id: sid
  result:
    url: /2010-04-01/Accounts/{account}/Calls/{tracking}.json
    status: status
    time: end_time
    statuses:
      pending: [queued, ringing, in-progress]
      played: [completed]
      busy: [busy]
      # A carrier's outage also ends in "failed", so that status does not prove a dead number.
      no_answer: [no-answer, canceled, failed]
  keys:
    url: /2010-04-01/Accounts/{account}/Calls/{tracking}/Events.json
    list: events
    next: next_page_uri
    key: request.parameters.digits
    # Twilio shows the events 15 minutes after the call.  The first is the request that placed it.
    wait_minutes: 20
    never_empty: true
