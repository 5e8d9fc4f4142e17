import logging
from collections.abc import Iterator
from contextlib import contextmanager
from threading import Event, Thread

import redis
from redis.lock import Lock


@contextmanager
def watchdog(lock: Lock, every: float) -> Iterator[None]:
    """Renews the lease in the background until the block ends."""
    owner, done = lock.local.token, Event()

    def renew() -> None:
        lock.local.token = owner  # redis-py keeps it per thread
        log = logging.getLogger(__name__)
        while not done.wait(every):
            try:
                lock.reacquire()
            except redis.exceptions.LockError:
                log.warning("%s has expired, and the work goes on", lock.name)
                return
            except redis.RedisError as error:
                # The lease may last until the next try.
                log.warning("%s wasn't renewed: %s", lock.name, error)

    thread = Thread(target=renew, daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
