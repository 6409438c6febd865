"""A store for all four types, with the fault that its argument names. Its hosts share one log of writes, so it needs no network."""
import json
import os
import sys
import time
from fractions import Fraction

fault = sys.argv[1]
log = []
reads = {}
lives = {}
delayed = {}  # replies, by the id of their request and timer


def visible(m):
    """Returns the writes that a request sees."""
    own = lambda w: w["host"] == m["host"]
    old = lambda w: w["time"] < m["mono"] - 1000
    sees = {
        "stale": lambda w: own(w) or old(w),
        "isolated": own,
        "forgets": lambda w: m["mono"] < 20000 or w["number"] < 10,
        "lags": old,
        "flaps": lambda w: own(w) or old(w) or reads.get(m["host"], 0) % 2,
    }.get(fault, lambda w: True)
    return [w for w in log if w["key"] == m["body"]["key"] and sees(w)]


def value(kind, writes):
    if kind == "register":
        return writes[-1]["value"] if writes else None
    if kind == "counter":
        return sum(w["value"] for w in writes)
    if kind == "text":
        return "".join(w["value"] for w in sorted(writes, key=lambda w: w["place"], reverse=fault == "reverses"))
    removed = [w["value"] for w in writes if w["do"] == "remove"]
    return [w["value"] for w in writes if w["value"] not in removed]


def place(writes, at):
    """Returns a position in a text that no other character has."""
    places = [Fraction(0)] + sorted(w["place"] for w in writes)
    at = {"prepends": 0, "appends": len(writes), "shifts-left": max(at - 1, 0), "shifts-right": at + 1}.get(fault, at)
    before = places[min(at, len(writes))]
    after = min([w["place"] for w in log if w["place"] > before] + [Fraction(1)])
    return (before + after) / 2


def serve(m):
    body = m["body"]
    if body["do"] == "read":
        reads[m["host"]] = reads.get(m["host"], 0) + 1
        shown = value(body["type"], visible(m))
        if fault == "invents" and m["mono"] > 20000:
            shown = {"register": 77777, "counter": 77777, "set": [77777], "text": "?"}[body["type"]]
        return {"status": "shown", "value": {"wrong": "type"} if fault == "mistypes" else shown}
    if denies(m):
        return {"status": "denied", "why": "no"}
    if fault != "refuses":
        where = place(visible(m), body["at"]) if "at" in body else 0
        log.append({**body, "host": m["host"], "time": m["mono"], "number": len(log), "place": where})
    return {"status": "denied", "why": "no"} if fault in ("refuses", "denies") else {"status": "accepted"}


def denies(m):
    """Reports whether a write is denied."""
    return {
        "refuses-after-crash": lives[m["host"]] > 1,
        "only-grows": m["body"]["do"] == "remove",
        "cannot-count": m["body"]["do"] == "increment",
        "has-leader": m["host"] != 1,
        "busy": m["mono"] < 20000 and m["mono"] % 10 < 7,
    }.get(fault, False)


def ignores(m):
    """Reports whether a request gets no reply."""
    writes = m["body"]["do"] != "read"
    return {
        "ignores": m["mono"] > 20000,
        "ignores-writes": writes,
        "read-only-after-crash": writes and lives[m["host"]] > 1,
        "slow-then-read-only": writes and m["mono"] > 20000,
        "pauses": 4000 < m["mono"] < 5000,
    }.get(fault, False)


def delay(m):
    """Returns the milliseconds for which a reply is held back."""
    if m["body"]["do"] == "read":
        return 2500 if fault == "slow" else 0
    return {"slow": 5000, "slow-then-read-only": 2500}.get(fault, 0)


def break_protocol():
    print("last words", file=sys.stderr, flush=True)
    if fault == "dies":
        sys.exit(7)
    if fault == "hangs":
        time.sleep(600)
    print("hello, world", flush=True)


if "mark" in sys.argv:
    open("started", "w").close()
sys.stdin.readline()
print(json.dumps({"protocol": 1}), flush=True)
for line in sys.stdin:
    m, effects = json.loads(line), []
    if m["type"] == "request" and fault in ("dies", "hangs", "babbles"):
        break_protocol()
    if fault == "dies-late" and m["mono"] > 20000:
        sys.exit(7)
    if m["type"] == "request" and not ignores(m):
        effect = {"type": "reply", "id": m["id"], **serve(m)}
        if delay(m):
            delayed[m["id"]] = effect
            effect = {"type": "set_timer", "id": m["id"], "after": delay(m)}
        effects.append(effect)
    if m["type"] == "request" and fault == "asserts" and len(log) > 2:
        effects.append({"type": "violation", "invariant": "short-log", "why": f"{len(log)} entries at {m['mono']} ms"})
    if m["type"] == "boot" and fault == "announces":
        effects += [{"type": "dial", "conn": i + 1, "peer": peer} for i, peer in enumerate(m["peers"])]
    if m["type"] == "request" and fault == "announces" and m["body"]["do"] != "read":
        effects += [{"type": "send", "conn": conn, "data": "!"} for conn in (1, 2)]
    if m["type"] == "timer":
        effects.append(delayed.pop(m["id"]))
    if m["type"] == "boot":
        lives[m["host"]] = m["life"]
    if m["type"] == "boot" and m["host"] == 2 and fault == "random":
        effects.append({"type": "commit", "id": 1, "put": {"nonce": os.urandom(16).hex()}})
    print(json.dumps({"step": m["step"], "effects": effects}), flush=True)
