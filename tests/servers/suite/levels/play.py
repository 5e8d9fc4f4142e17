"""Runs a level's listing in two threads, on Redis and PostgreSQL, and reports what the servers hold after each action.

The arguments are the ports of Redis and PostgreSQL. Each line of standard input is a plan, and gets one line in answer,
both as JSON. A plan has:

- `code` and `helpers` as readers get them, and the `held` lines (from 0)
- a `schedule`. With `job_seconds` in its place, nobody is held, and jobs and leases take their real time
- optionally `skip`: how many of the first actions are made without a report
- optionally `fence`: a token that the workers' row has seen already
"""

import functools
import inspect
import itertools
import json
import logging
import os
import queue
import re
import sys
import threading
import time
import uuid
from pathlib import Path
from types import SimpleNamespace

import psycopg
import redis

LISTING = "<listing>"
PATIENCE_S = 30
# The row of schema.sql that the workers are asked about.
ROW = 7
# The lock's key, its owner and the time at which it expires, in one round trip.
READ_LOCK = """
for _, key in ipairs(redis.call('KEYS', '*')) do
    if not key:find(':token$') then return {key, redis.call('GET', key), redis.call('PEXPIRETIME', key)} end
end
"""


class Over(BaseException):
    """Ends a worker that a schedule has left in the middle of its code."""


class Lost(TimeoutError):
    """A fault that the schedule asks for."""


class Connection(psycopg.Connection):
    fault = None

    def execute(self, *args):
        fault, self.fault = self.fault, None
        if fault == "q":
            raise Lost
        cursor = super().execute(*args)
        if fault == "r":
            raise Lost
        return cursor


@functools.cache
def compiled(source, name):
    return compile(source, name, "exec")


def now_ms():
    """Redis runs on this machine, so it has the same clock."""
    return time.time_ns() // 1_000_000


def connect(port):
    options = f"-c search_path=level_{os.getpid()}"
    return Connection.connect(host="127.0.0.1", port=port, user="postgres", autocommit=True, options=options)


class Worker(threading.Thread):
    def __init__(self, place, plan, r, db, uuid4):
        super().__init__(name="AB"[place], daemon=True)
        self.plan, self.db, self.line, self.is_over = plan, db, None, False
        self.orders, self.stops = queue.Queue(), queue.Queue()
        self.returned = None
        charge = "INSERT INTO charges VALUES (%s, %s, %s) ON CONFLICT DO NOTHING"
        # What a listing takes from the application around it.
        names = {
            "r": r,
            "db": db,
            "bank": SimpleNamespace(charge=lambda order, amount, key: db.execute(charge, [key, order, amount])),
            "mailer": SimpleNamespace(send_ticket=lambda *ids: db.execute("INSERT INTO issued VALUES (%s, %s)", ids)),
            "warehouse": SimpleNamespace(ship=lambda *ids: db.execute("INSERT INTO shipped VALUES (%s, %s)", ids)),
            "copy_orders": lambda _: None,
            **dict.fromkeys(["send_invoices", "fraud_review", "mail_report"], self.job),
        }
        exec(compiled(plan["helpers"], "<helpers>"), names)  # noqa: S102
        exec(compiled(plan["code"], LISTING), names)  # noqa: S102
        names["uuid"] = SimpleNamespace(uuid4=uuid4)
        self.function = names[re.search(r"def (\w+)", plan["code"])[1]]
        parameters = inspect.signature(self.function).parameters
        self.arguments = [[90, 95][place] if name == "price" else ROW for name in parameters]

    def run(self):
        error = None
        if "schedule" in self.plan:
            sys.settrace(self.trace)
        try:
            self.returned = self.function(*self.arguments)
        except (Over, Lost, redis.exceptions.LockNotOwnedError):
            pass
        except Exception as unexpected:  # noqa: BLE001
            error = unexpected
        self.line = None
        self.stops.put(error)

    def trace(self, frame, event, _):
        if frame.f_code.co_filename != LISTING:
            return None
        if event == "line" and frame.f_lineno - 1 in self.plan["held"]:
            self.line = frame.f_lineno - 1
            self.hold()
        return self.trace

    def hold(self):
        if not self.is_over:
            self.stops.put(None)
            self.orders.get()
        if self.is_over:
            raise Over

    def job(self, _):
        self.db.execute("INSERT INTO jobs VALUES (%s)", [self.name])
        if "schedule" in self.plan:
            self.hold()
        else:
            time.sleep(self.plan["job_seconds"])

    def wait(self, seconds=PATIENCE_S):
        if error := self.stops.get(timeout=seconds):
            raise error

    def step(self, fault):
        # A listing that differs from its program may be done already.
        if self.line is None:
            return
        self.db.fault = fault
        self.orders.put(None)
        self.wait()

    def end(self):
        self.is_over = True
        self.orders.put(None)
        self.join()
        self.db.rollback()


class Stage:
    def __init__(self, redis_port, postgresql_port):
        self.r = redis.Redis("127.0.0.1", redis_port)
        self.db, *self.connections = (connect(postgresql_port) for _ in range(3))
        self.db.execute(f"CREATE SCHEMA level_{os.getpid()}")
        self.db.execute(Path(__file__).with_name("schema.sql").read_text())
        self.db.execute("CALL start_over(0)")
        self.first_other_rows = self.other_rows()

    def start_over(self, plan):
        self.r.flushdb()
        self.db.execute("CALL start_over(%s)", [plan.get("fence", 0)])
        self.owners = {}
        # Chance is part of the schedule: as in the model, the first UUID is higher than the second.
        # They are as high as UUIDs get, to overflow any column that's too narrow, and differ in their upper half.
        numbers = itertools.count(2**128 - 1, -(2**96))
        self.workers = [
            Worker(place, plan, self.r, db, lambda: uuid.UUID(int=next(numbers)))
            for place, db in enumerate(self.connections)
        ]

    def lock(self):
        return self.r.eval(READ_LOCK, 0) or (None, None, None)

    # These two ask for one cell, because Debian's psycopg is pure Python, and takes long for each cell.
    def stores(self):
        return self.db.execute("SELECT to_json(stores) FROM stores").fetchone()[0]

    def other_rows(self):
        return self.db.execute("SELECT json_agg(other_rows ORDER BY other_rows) FROM other_rows").fetchone()[0]

    def act(self, fault, who):
        before, lease = now_ms(), None
        if who == "x":
            key, _, _ = self.lock()
            while key and self.r.pexpire(key, 1):
                time.sleep(0.002)
        else:
            self.workers[int(who) - 1].step(fault)
        key, owner, expires = self.lock()
        if owner and owner not in self.owners:
            self.owners[owner] = int(who) - 1
            lease = [expires - now_ms(), expires - before]
            # From here on, only the schedule ends this lease.
            self.r.persist(key)
        return {
            "lines": [worker.line for worker in self.workers],
            "returned": [worker.returned for worker in self.workers],
            "holder": self.owners.get(owner),
            "lease": lease,
        }

    def force(self, plan):
        self.start_over(plan)
        for worker in self.workers:
            worker.start()
            worker.wait()
        seen = []
        for place, (fault, who) in enumerate(re.findall("([rq]?)(.)", plan["schedule"])):
            after = self.act(fault or None, who)
            if place >= plan.get("skip", 0):
                seen.append({**after, "stores": self.stores()})
        for worker in self.workers:
            worker.end()
        keeps_other_rows = self.other_rows() == self.first_other_rows
        return [{**after, "keeps_other_rows": keeps_other_rows} for after in seen]

    def run_freely(self, plan):
        self.start_over(plan)
        for worker in self.workers:
            worker.start()
        for worker in self.workers:
            worker.wait(2 * plan["job_seconds"] + PATIENCE_S)
        return self.stores()


# The helpers warn of each expired lease.
logging.disable()
stage = Stage(*sys.argv[1:])
for plan in map(json.loads, sys.stdin):
    answer = stage.force(plan) if "schedule" in plan else stage.run_freely(plan)
    print(json.dumps(answer), flush=True)
