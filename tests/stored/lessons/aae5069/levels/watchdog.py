from collections.abc import Iterator
from contextlib import contextmanager, suppress
from threading import Event, Thread

from redis.exceptions import LockError
from redis.lock import Lock


@contextmanager
def watchdog(lock: Lock, every: float) -> Iterator[None]:
    """Renews the lease in the background until the block ends."""
    owner, done = lock.local.token, Event()

    def renew() -> None:
        lock.local.token = owner  # redis-py keeps it per thread
        with suppress(LockError):
            while not done.wait(every):
                lock.reacquire()

    thread = Thread(target=renew, daemon=True)
    thread.start()
    try:
        yield
    finally:
        done.set()
        thread.join()
