/**
 * Gives the web app the look of an operator. {@link
 * com.rechain.dao.gateway.content.site.brand.BrandFolder} reads the files, and refuses those that
 * cannot be used, so that a mistake shows at the start. {@link
 * com.rechain.dao.gateway.content.site.brand.BrandShades} finds the colours, and {@link
 * com.rechain.dao.gateway.content.site.brand.BrandedSite} writes all of it into the files of the
 * app.
 */
@NullMarked
package com.rechain.dao.gateway.content.site.brand;

import org.jspecify.annotations.NullMarked;
