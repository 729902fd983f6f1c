"""Accepts the refusals that follow from rules which the schemas in openapi.json do not express."""

import schemathesis
from schemathesis.openapi.checks import RejectedPositiveData

RULES = (
    # OpenAPI cannot describe an order.
    "prev must be in ascending order, without repetition",
    # `anyOf` would break the Python client.
    "text must not be empty without control",
    # These depend on other fields, and on the group.
    "role can be node only in an add or a remove",
    "role can be invitation only in an add or a remove",
    "role can be node only in the roster",
    "ops must have one op for the roster, one for a group, or both",
    # Which URLs are allowed depends on the node's settings.
    "endpoint must be an https URL",
    # 8192 and 8193 bytes have the same length in Base64.
    "blob must be at most 8192 bytes",
)


@schemathesis.hook
def filter_failure(context, failure, case, response):
    is_refusal = isinstance(failure, RejectedPositiveData) and response.status_code == 400
    return not (is_refusal and any(rule in response.text for rule in RULES))
