"""What the tester cannot know by itself: formats that JSON Schema has no name for, and how forms are read.

Nothing here hides an answer: formats say what is sent, and the one filter drops what is no wrong request at all, or one
that servers understand though no document promises it: null for what is empty, and an empty text for what is not there.
"""

import functools
import gc
import json
import struct
from datetime import datetime, timedelta
from urllib.parse import quote

import jsonschema_rs
import schemathesis
from hypothesis import strategies

# By default Python looks for garbage after every 700 new objects, which takes a seventh of a run.
gc.set_threshold(100_000)

NOW = datetime.now()
DAY = timedelta(days=1)

OFFSETS = strategies.integers(-18 * 60, 18 * 60).map(
    lambda minutes: "%s%02d:%02d" % ("-" if minutes < 0 else "+", abs(minutes) // 60, abs(minutes) % 60)
)


def days(**bounds):
    return strategies.dates(**bounds).map(lambda day: day.isoformat())


def times(**bounds):
    return strategies.datetimes(**bounds).map(lambda time: time.isoformat())


def with_offset(moments):
    return strategies.tuples(moments, OFFSETS).map("".join)


# RFC 3339 has offsets of almost a day, java.time of 18 hours; no place on earth has more than 14.
FORMATS = {
    "time-local": strategies.times().map(lambda time: time.isoformat()),
    "date-time-local": times(),
    "date-time-zoned": times().map(lambda time: time + "+02:00[Etc/GMT-2]"),
    "date-time": with_offset(times()),
    "date of the past": days(max_value=(NOW - 2 * DAY).date()),
    "date of the future": days(min_value=(NOW + 2 * DAY).date()),
    "date-time of the past": with_offset(times(max_value=NOW - 2 * DAY)),
    "date-time of the future": with_offset(times(min_value=NOW + 2 * DAY)),
}

for name, values in FORMATS.items():
    schemathesis.openapi.format(name, values)


def made_once(make):
    """The tester adds a filter to a pattern for each request, and Hypothesis then makes its strategy again.

    That of a character takes 0.3 seconds, because it has a class of 63,000.
    """

    @functools.cache
    def from_regex(*pattern, **options):
        strategy = make(*pattern, **options)
        return strategies.deferred(lambda: strategy)

    return from_regex


strategies.from_regex = made_once(strategies.from_regex)


@schemathesis.hook
def before_load_schema(context, raw_schema):
    """No keyword says that a time is past: the description does, and here the format."""
    if isinstance(raw_schema, dict):
        for side in ("past", "future"):
            if f"Must be in the {side}" in str(raw_schema.get("description")) and "format" in raw_schema:
                raw_schema["format"] += f" of the {side}"
        children = list(raw_schema.values())
    else:
        children = raw_schema if isinstance(raw_schema, list) else []
    for child in children:
        before_load_schema(context, child)


@schemathesis.hook
def filter_case(context, case):
    """A wrong value that is read as a right one is not wrong."""
    meta = case.meta
    if meta is None or not meta.generation.mode.is_negative:
        return True
    if is_only_wrong(meta, "query"):
        return not any(is_empty(case.query.get(name, "x")) for name in absent_when_empty(case))
    if is_only_wrong(meta, "body"):
        return not (is_right_as_read(case) if is_form(case) else is_right_with_null(case))
    return True


def is_only_wrong(meta, part):
    return all(each.mode.is_positive or place == part for place, each in meta.components.items())


def absent_when_empty(case):
    """The optional parameters that are no texts: a form sends them without a value where nothing was typed."""
    return [
        parameter["name"]
        for parameter in case.operation.definition.raw.get("parameters", [])
        if not parameter.get("required") and not is_text(parameter["schema"])
    ]


def is_text(schema):
    is_letter = schema.get("minLength") == schema.get("maxLength") == 1
    return schema.get("type") == "string" and not is_letter and not schema.keys() & {"enum", "format"}


def is_empty(value):
    # A file is an empty text that has its bytes beside it.
    return value in (None, "", [], [""], [None]) and not getattr(value, "data", b"")


def is_form(case):
    is_form = case.media_type in ("application/x-www-form-urlencoded", "multipart/form-data")
    return is_form and isinstance(case.body, dict)


def is_right_as_read(case):
    """A form has texts only."""
    properties = body_schema(case)["properties"]
    body = {
        name: as_read(sent(value, case.media_type), properties.get(name, {}))
        for name, value in case.body.items()
        if value != [] and not (is_empty(value) and not is_text(properties.get(name, {})))
    }
    return validator(case.operation, case.media_type).is_valid(body)


def is_right_with_null(case):
    """Programs in Go send null for lists, maps and bytes that are empty."""
    is_json = case.media_type == "application/json" and not isinstance(case.body, bytes)
    return is_json and validator(case.operation, case.media_type, as_understood).is_valid(case.body)


def as_understood(node):
    """The same schemas, with null for what may be empty, and numbers that are rounded to the limits of 32 bits."""
    if isinstance(node, list):
        return [as_understood(each) for each in node]
    if not isinstance(node, dict):
        return node
    same = {name: as_understood(child) for name, child in node.items()}
    if node.get("format") == "float":
        same.update({side: node[side] * (1 + 1e-8) for side in ("minimum", "maximum") if side in node})
    is_map = node.get("type") == "object" and "properties" not in node
    is_bytes = node.get("format") == "byte" or "contentEncoding" in node
    if node.get("type") == "array" or is_map or is_bytes or node.get("nullable") is True:
        return {"anyOf": [{"type": "null"}, same]}
    return same


def steps_to_schema(operation, media_type):
    return "paths", operation.path, operation.method, "requestBody", "content", media_type, "schema"


def body_schema(case):
    steps = steps_to_schema(case.operation, case.media_type)
    return functools.reduce(lambda node, step: node[step], steps, case.operation.schema.raw_schema)


@functools.cache
def validator(operation, media_type, read=dict):
    document = read(operation.schema.raw_schema)
    steps = "#", *steps_to_schema(operation, media_type)
    pointer = "/".join(quote(step.replace("~", "~0").replace("/", "~1"), safe="#~") for step in steps)
    dialect = jsonschema_rs.Draft4Validator if document["openapi"] < "3.1" else jsonschema_rs.Draft202012Validator
    return dialect({**document, "$ref": pointer})


def sent(value, media_type):
    """Parts hold what is no text as JSON; each element of a list is a part of its own."""
    if media_type != "multipart/form-data":
        return value
    if isinstance(value, list):
        return [json.dumps(each) if isinstance(each, (dict, list)) else each for each in value]
    return json.dumps(value) if isinstance(value, dict) else value


def as_read(value, schema):
    """What a server reads: one text or several for a list, one for anything else."""
    if is_file(schema):
        return value if isinstance(value, list) else "the bytes of the file, whatever they are"
    if schema.get("type") == "array":
        if not isinstance(value, list):
            return value if is_file(schema["items"]) else [as_read(value, schema["items"])]
        return [as_read(each, schema["items"]) for each in value]
    if isinstance(value, list) and len(value) == 1:
        return as_read(value[0], schema)
    if isinstance(value, (dict, list)):
        return value
    text = value if isinstance(value, str) else json.dumps(value)
    if schema.get("type") == "boolean":
        return BOOLEANS.get(text, text)
    try:
        number = json.loads(text) if schema.get("type") in ("integer", "number") else text
        return nearest(number) if schema.get("format") == "float" else number
    except (ValueError, OverflowError):
        return text


def nearest(number):
    """As a server keeps it in 32 bits."""
    return struct.unpack("f", struct.pack("f", number))[0]


def is_file(schema):
    return schema.get("format") == "binary" or "contentMediaType" in schema


# Every spelling that go-doudou reads.
BOOLEANS = {
    **dict.fromkeys(("true", "1", "t", "T", "TRUE", "True"), True),
    **dict.fromkeys(("false", "0", "f", "F", "FALSE", "False"), False),
}
