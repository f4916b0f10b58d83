/**
 * Applies an operator's branding to the web app. {@link
 * com.rechain.dao.gateway.content.site.brand.BrandFolder} reads the files and rejects unusable
 * ones, so that mistakes show at startup. {@link
 * com.rechain.dao.gateway.content.site.brand.BrandShades} derives the colours, and {@link
 * com.rechain.dao.gateway.content.site.brand.BrandedSite} writes everything into the files of the
 * app.
 */
@NullMarked
package com.rechain.dao.gateway.content.site.brand;

import org.jspecify.annotations.NullMarked;
