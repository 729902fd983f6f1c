"""Accepts the refusal of a field that has a rule which the schemas in openapi.json do not express."""

import schemathesis
from schemathesis.openapi.checks import RejectedPositiveData

FIELDS = {
    "prev",  # OpenAPI cannot describe an order.
    "text",  # It may be empty only with `control`, and `anyOf` would break the Python client.
    "role",  # It depends on the op and on the group.
    "ops",  # A join has at most one for the roster, and one for a group.
    "terms",  # They have a binary format.
    "position",  # It must not be in the future.
    "endpoint",  # Which URLs are allowed depends on the node's settings.
    "chat_id",  # A chat to compare has either that or `peer`.
    "blob",  # 8192 and 8193 bytes have the same length in Base64.
}


@schemathesis.hook
def filter_failure(context, failure, case, response):
    if not isinstance(failure, RejectedPositiveData) or response.status_code != 400:
        return True
    refused = {error["field"].split(".")[-1] for error in response.json().get("errors", [])}
    return not (refused and refused <= FIELDS)
