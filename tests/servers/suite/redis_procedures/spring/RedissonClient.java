// Stands in for Redisson, which Debian doesn't have.
package org.redisson.api;

public interface RedissonClient {}
