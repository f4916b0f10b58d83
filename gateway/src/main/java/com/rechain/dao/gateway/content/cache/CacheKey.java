package com.rechain.dao.gateway.content.cache;

/**
 * Identifies a stored response: the path and query as received, and the encodings that the caller
 * accepts. The host is not part of it, because all hosts show the same site.
 */
record CacheKey(String uri, int codings) {
    @Override
    public int hashCode() {
        return uri.hashCode() * 31 + codings;
    }
}
