/**
 * Content that the gateway serves itself: the web app and the pages for API clients. {@link
 * com.rechain.dao.gateway.content.site.GatewayPages} decides by path and {@code Accept} header.
 * {@link com.rechain.dao.gateway.content.site.WebAppExport} writes the same files into a folder,
 * for the edge proxy.
 */
@NullMarked
package com.rechain.dao.gateway.content.site;

import org.jspecify.annotations.NullMarked;
