"""Plays a call that comes in, as Twilio does: signed form posts, and the TwiML of each answer.

    call = Call(post, "https://example.com/calls", token, "+15125550101")
    call.press("1")
    call.heard, call.ended

It follows Twilio's pages on TwiML for voice, <Gather>, <Say>, <Dial>, <Redirect> and request validation, and knows nothing
of the server that it calls.  It fails on any verb or attribute that it does not implement, so a misspelled one shows.
"""
import base64
import hashlib
import hmac
import itertools
import re
import urllib.parse
import xml.etree.ElementTree as ET

ACCOUNT = "AC" + "0123456789abcdef" * 2
OUR_NUMBER = "+12025550100"
ATTRIBUTES = {"Say": {"language", "voice", "loop"}, "Pause": {"length"}, "Hangup": set(), "Redirect": {"method"},
              "Gather": {"action", "method", "input", "numDigits", "finishOnKey", "timeout", "actionOnEmptyResult", "language",
                         "speechTimeout"},
              "Dial": {"action", "method", "timeout", "callerId"}}
SAY_MAX = 4096
calls = itertools.count(1)


def signature(token, url, form):
    text = url + "".join(name + form[name] for name in sorted(form))
    return base64.b64encode(hmac.new(token.encode(), text.encode(), hashlib.sha1).digest()).decode()


# The worked example of Twilio's page on security.
assert signature("12345", "https://example.com/myapp.php?foo=1&bar=2",
                 {"CallSid": "CA1234567890ABCDE", "Caller": "+14158675310", "Digits": "1234", "From": "+14158675310",
                  "To": "+18005551212"}) == "L/OH5YylLD5NRKLltdqwSvS0BnU="


class Call:
    """`post(url, body, headers)` gives the status, the content type and the body.

    `heard` has the words since the last key, `languages` theirs, and `transcript` all words.  With `repeats`, each request
    goes twice, as after a timeout, and only the second answer is played.  `answered` is the DialCallStatus of a transfer.
    """

    def __init__(self, post, url, token, caller, repeats=False, answered="completed", **more):
        self.post, self.token, self.repeats, self.answered = post, token, repeats, answered
        self.fields = {"CallSid": f"CA{next(calls):032x}", "AccountSid": ACCOUNT, "From": caller, "Caller": caller,
                       "To": OUR_NUMBER, "Called": OUR_NUMBER, "ApiVersion": "2010-04-01", "Direction": "inbound",
                       "CallStatus": "ringing", "FromCity": "SAN JOSÉ & AROUND", "FromZip": "", "CallerCountry": "US", **more}
        self.heard, self.transcript, self.languages, self.requests, self.dialed = "", "", set(), [], []
        self.url, self.verbs, self.gather, self.ended = url, [], None, False
        self.fetch(url)
        self.fields["CallStatus"] = "in-progress"
        self.play()

    def fetch(self, url, **more):
        self.url = urllib.parse.urljoin(self.url, url)
        form = self.fields | more
        request = (self.url, urllib.parse.urlencode(form).encode(),
                   {"Content-Type": "application/x-www-form-urlencoded; charset=UTF-8",
                    "X-Twilio-Signature": signature(self.token, self.url, form)})
        self.requests.append(request)
        for _ in range(1 + self.repeats):
            status, kind, body = self.post(*request)
            assert status == 200 and kind.split(";")[0] in ("text/xml", "application/xml"), (status, kind, body)
        root = ET.fromstring(body)
        assert root.tag == "Response", body
        for verb in itertools.islice(root.iter(), 1, None):
            assert set(verb.attrib) <= ATTRIBUTES[verb.tag] and verb.get("method", "POST") == "POST", body
            assert all(verb.tag == "Gather" and child.tag in ("Say", "Pause") for child in verb), body
        self.verbs = list(root)

    def say(self, verb):
        for say in verb.iter("Say"):
            assert 0 < len(say.text) <= SAY_MAX, say.text
            self.heard += say.text + " "
            self.transcript += say.text + " "
            self.languages.add(say.get("language", "en-US"))

    def play(self):
        """Until the call waits for keys, or ends."""
        self.gather = None
        while self.verbs and self.verbs[0].tag != "Hangup":
            verb = self.verbs.pop(0)
            self.say(verb)
            if verb.tag == "Gather":
                assert verb.get("input", "dtmf") in ("dtmf", "dtmf speech")
                self.gather = verb
                return
            if verb.tag == "Redirect":
                self.fetch(verb.text)
            if verb.tag == "Dial":
                assert re.fullmatch(r"\+\d{8,15}", verb.text), verb.text
                self.dialed.append(verb.text)
                if verb.get("action"):
                    self.fetch(verb.get("action"), DialCallStatus=self.answered, DialCallSid="CA" + "f" * 32)
        self.ended = True

    def press(self, *answers):
        """Each answer is the keys for one <Gather>; "" is silence.  Keys beyond its end are lost."""
        for keys in answers:
            assert self.gather is not None, f"the call has ended: {self.heard}"
            gather, end = self.gather, self.gather.get("finishOnKey", "#")
            digits = (keys.split(end)[0] if end else keys)[:int(gather.get("numDigits", "1000"))]
            self.heard, self.languages = "", set()
            if digits or gather.get("actionOnEmptyResult") == "true":
                self.fetch(gather.get("action", self.url), Digits=digits, FinishedOnKey=end if end and end in keys else "")
            self.play()
        return self

    def speak(self, *answers):
        """Each answer is the transcript for one <Gather>, which must listen for speech."""
        for words in answers:
            assert self.gather is not None and "speech" in self.gather.get("input"), f"nobody listens: {self.heard}"
            self.heard, self.languages = "", set()
            self.fetch(self.gather.get("action", self.url), SpeechResult=words)
            self.play()
        return self
