"""A replicated counter. Each argument turns on one bug: selfish, table, mean or blocks."""
import json
import sys
import time

bugs, nodes = set(sys.argv[1:]), {}


def step(m):
    kind, out = m["type"], []
    emit = lambda effect, **fields: out.append({"type": effect, **fields})
    print(kind, "at", m["host"], file=sys.stderr)
    if kind == "request" and "blocks" in bugs:
        open("blocked", "w").close()
        time.sleep(600)
    if kind == "boot":
        nodes[m["host"]] = {"seen": dict(m["disk"]), "open": set(), "dialed": {}, "asked": {}, "life": m["life"]}
        for peer in m["peers"]:
            if peer > m["host"]:
                emit("set_timer", id=peer, after=0)
    node = nodes[m["host"]]

    def learn(entries):
        new = {k: v for k, v in sorted(entries.items()) if k not in node["seen"]}
        node["seen"].update(new)
        emit("commit", id=m["step"], strict=True, put=new)
        for conn in sorted(node["open"]) if new and "selfish" not in bugs else []:
            emit("send", conn=conn, data=json.dumps(new))

    if kind == "timer":
        node["dialed"][m["next_conn"]] = m["id"]
        emit("dial", conn=m["next_conn"], peer=m["id"])
    elif kind == "conn_up":
        node["open"].add(m["conn"])
        emit("send", conn=m["conn"], data=json.dumps(node["seen"], sort_keys=True))
    elif kind == "conn_down":
        node["open"].discard(m["conn"])
        if m["conn"] in node["dialed"]:
            emit("set_timer", id=node["dialed"].pop(m["conn"]), after=1000)
    elif kind == "packet":
        learn(json.loads(m["data"]))
    elif kind == "committed" and m["id"] in node["asked"] and "error" not in m:
        emit("reply", id=node["asked"].pop(m["id"]), status="accepted")
    elif kind == "request" and m["body"]["do"] == "read":
        parts = [int(v) for k, v in node["seen"].items() if k.split()[0] == m["body"]["key"]]
        if "mean" in bugs and m["mono"] > 30000:
            sum(parts) / len(parts)  # raises if nothing was ever written
        emit("reply", id=m["id"], status="shown", value=sum(parts))
    elif kind == "request":
        if "table" in bugs:
            ([0] * 6)[len(node["seen"])]  # raises at the seventh entry
        node["asked"][m["step"]] = m["id"]
        learn({f'{m["body"]["key"]} {m["host"]} {node["life"]} {m["step"]}': str(m["body"]["value"])})
    return out


sys.stdin.readline()
print('{"protocol": 1}', flush=True)
for line in sys.stdin:
    message = json.loads(line)
    print(json.dumps({"step": message["step"], "effects": step(message)}), flush=True)
