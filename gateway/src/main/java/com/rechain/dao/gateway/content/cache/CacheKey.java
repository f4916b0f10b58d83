package com.rechain.dao.gateway.content.cache;

/**
 * Identifies a cached response. The host is left out: all hosts show the same site.
 *
 * @param uri the path and query as received
 * @param codings the compression formats that the caller accepts, as a bit set
 */
record CacheKey(String uri, int codings) {
    @Override
    public int hashCode() {
        return uri.hashCode() * 31 + codings;
    }
}
