"""A replicated set for lgos-sim, with one bug. docs/guide/external.md finds and fixes it."""
import json
import sys


class Node:
    def __init__(self, boot):
        self.log = set(boot["disk"])  # entries such as "set-1 add 7", which are only ever added
        self.open = set()  # connections
        self.dialed = {}  # the peer of each connection that this host dialed
        self.waiting = {}  # the request of each commit that has one
        for peer in boot["peers"]:
            if peer > boot["host"]:
                emit("set_timer", id=peer, after=0)

    def learn(self, entries, step):
        new = sorted(set(entries) - self.log)
        self.log.update(new)
        emit("commit", id=step, strict=False, put=dict.fromkeys(new, ""))
        for conn in sorted(self.open) if new else []:
            emit("send", conn=conn, data=json.dumps(new))

    def members(self, key):
        entries = [entry.split() for entry in self.log]
        values = lambda action: {int(v) for k, a, v in entries if (k, a) == (key, action)}
        return sorted(values("add") - values("remove"))

    def take(self, m):
        if m["type"] == "timer":  # its id is the peer to dial
            self.dialed[m["next_conn"]] = m["id"]
            emit("dial", conn=m["next_conn"], peer=m["id"])
        elif m["type"] == "conn_up":
            self.open.add(m["conn"])
            emit("send", conn=m["conn"], data=json.dumps(sorted(self.log)))
        elif m["type"] == "conn_down":
            self.open.discard(m["conn"])
            if m["conn"] in self.dialed:
                emit("set_timer", id=self.dialed.pop(m["conn"]), after=1000)
        elif m["type"] == "packet":
            self.learn(json.loads(m["data"]), m["step"])
        elif m["type"] == "request" and m["body"]["do"] == "read":
            emit("reply", id=m["id"], status="shown", value=self.members(m["body"]["key"]))
        elif m["type"] == "request":
            self.waiting[m["step"]] = m["id"]
            self.learn(["{key} {do} {value}".format(**m["body"])], m["step"])
        elif m["type"] == "committed" and m["id"] in self.waiting and "error" not in m:
            emit("reply", id=self.waiting.pop(m["id"]), status="accepted")


def emit(kind, **fields):
    effects.append({"type": kind, **fields})


nodes = {}
sys.stdin.readline()  # the hello
print(json.dumps({"protocol": 1}), flush=True)
for line in sys.stdin:
    m, effects = json.loads(line), []
    if m["type"] == "boot":
        nodes[m["host"]] = Node(m)
    nodes[m["host"]].take(m)
    print(json.dumps({"step": m["step"], "effects": effects}), flush=True)
