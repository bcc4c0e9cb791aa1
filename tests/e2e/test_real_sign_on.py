"""Single sign-on against Glewlwyd."""
from identity_providers import Glewlwyd
from serving import Creditor
from test_single_sign_on import binds_by_link, counts_only_in_its_browser, pages


def real_sign_on(build, _rng):
    with Creditor(build) as acme, Glewlwyd(acme.home) as provider, pages(acme, provider) as server:
        binds_by_link(server)
        counts_only_in_its_browser(server)
