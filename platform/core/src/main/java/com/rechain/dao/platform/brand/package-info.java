/**
 * The operator's branding. {@link com.rechain.dao.platform.brand.BrandConfig} has the settings that
 * the web app, mails and passkeys share. {@link com.rechain.dao.platform.brand.ButtonColors} and
 * {@link com.rechain.dao.platform.brand.Oklch} derive colours with enough contrast for text.
 */
@NullMarked
package com.rechain.dao.platform.brand;

import org.jspecify.annotations.NullMarked;
