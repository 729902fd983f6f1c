"""Accepts the answers that follow a rule which openapi.json states in words, and not in a schema."""

import schemathesis
from schemathesis.core.failures import AcceptedNegativeData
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

# The fields that have such a rule only where the path ends like this.
FIELDS_BY_PATH = {
    # A message has at most one of `to`, `erases` and `until`, and its lists have an order.
    ("/messages", "/control"): {"to", "erases", "until"},
    # It may be missing only with `erases`.
    ("/control",): {"control"},
    # Only `create` and `set_title` have a title.
    ("/ops",): {"title"},
    # The lists of a request have a common limit.
    ("/records", "/records/missing"): {"body"},
}

# The target of some ops is their author.
OWN_TARGET = ("must be yourself in a ", "must be the author of a ")


@schemathesis.hook
def filter_failure(context, failure, case, response):
    if isinstance(failure, AcceptedNegativeData):
        return not (response.status_code == 413 or rejects_each_record(case, response))
    if not isinstance(failure, RejectedPositiveData) or response.status_code != 400:
        return True
    errors = response.json().get("errors", [])
    here = (fields for ends, fields in FIELDS_BY_PATH.items() if case.operation.path.endswith(ends))
    fields = FIELDS.union(*here)
    return not (errors and all(follows_rule(error, fields) for error in errors))


def follows_rule(error, fields):
    return error["field"].split(".")[-1] in fields or error["message"].startswith(OWN_TARGET)


def rejects_each_record(case, response):
    """`POST /records` answers 200, with a result for each record."""
    if case.operation.path != "/records" or response.status_code != 200:
        return False
    results = response.json()["results"]
    return bool(results) and all(result["status"] == "rejected" for result in results)
