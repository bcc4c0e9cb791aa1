# Expo's API for push notifications, which passes them on to Apple and Google.  Name this file under
# `push` in the settings, as docs/reference/messages.md shows.
login: bearer

errors:
  code: data.details.error
  bad_number: [DeviceNotRegistered]
  down: [InvalidCredentials, MismatchSenderId]

push:
  send:
    url: /--/api/v2/push/send
    json:
      to: "{to}"
      body: "{text}"
      # The lock screen does not show `data`.  Your app opens this link on a tap.
      data: {url: "{link}"}
      # Seconds.  Otherwise a phone that is off could get it at night.
      ttl: 900
    id: data.id
  result:
    method: POST
    url: /--/api/v2/push/getReceipts
    json: {ids: ["{tracking}"]}
    status: data.*.status
    code: data.*.details.error
    statuses:
      delivered: [ok]
      failed: [error]
