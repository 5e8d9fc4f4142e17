import logging

import redis
from redis.lock import Lock


def release_quietly(lock: Lock) -> None:
    """Doesn't raise: the caller would take finished work for failed, and repeat it."""
    try:
        lock.release()
    except redis.RedisError as error:
        # The lease has expired, or it will.
        logging.getLogger(__name__).warning("%s wasn't released: %s", lock.name, error)
