/**
 * What the gateway serves itself: the web app for browsers, and the pages for programs. {@link
 * com.rechain.dao.gateway.content.site.GatewayPages} decides by path and by the header {@code
 * Accept}. {@link com.rechain.dao.gateway.content.site.WebAppExport} writes the same files into a
 * folder, for the edge.
 */
@NullMarked
package com.rechain.dao.gateway.content.site;

import org.jspecify.annotations.NullMarked;
