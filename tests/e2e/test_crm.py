"""Balances go to HubSpot and Salesforce, and changed contacts come back."""
import crms


def crm(build, _):
    crms.story(build, crms.HubSpot)
    crms.story(build, crms.Salesforce)
