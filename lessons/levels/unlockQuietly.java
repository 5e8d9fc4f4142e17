/** Doesn't throw: the caller would take finished work for failed, and repeat it. */
private void unlockQuietly(RLock lock) {
  try {
    lock.unlock();
  } catch (IllegalMonitorStateException | RedisException e) {
    // The lease has expired, or it will.
    log.warn("{} wasn't released", lock.getName(), e);
  }
}
