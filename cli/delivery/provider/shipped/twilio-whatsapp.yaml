# Twilio's API for WhatsApp.  Name this file under `whatsapp` in the settings, as docs/reference/messages.md shows.
login: basic

errors:
  code: code
  opted_out: [21610]
  # Invalid (21211), or not on WhatsApp (63003, 63024).
  bad_number: [21211, 63003, 63024]
  # The login (20003), the sender (63007), or the template: unknown or malformed (21655, 21656, 63016),
  # or rejected, paused or disabled by Meta (63040 to 63042).
  down: [20003, 21655, 21656, 63007, 63016, 63040, 63041, 63042]
  account: [10001, 20005]
  limit: [63018, 63038]

texts:
  send:
    url: /2010-04-01/Accounts/{account}/Messages.json
    form:
      To: "{to}"
      From: "whatsapp:{from}"
      # A business may begin a conversation only with a template that Meta has approved.
      ContentSid: "{template}"
      ContentVariables: '{{"1": "{text}"}'
      # Seconds.  Otherwise it can wait in Twilio's queue and arrive at night.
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
      failed: [failed, undelivered, canceled]
  replies:
    url: /2010-04-01/Accounts/{account}/Messages.json?To=whatsapp%3A{from}&DateSent%3E={since_date}&PageSize=200
    list: messages
    next: next_page_uri
    id: sid
    from: from
    text: body
    time: date_created
    direction: direction
    outgoing: [outbound-api, outbound-call, outbound-reply]
