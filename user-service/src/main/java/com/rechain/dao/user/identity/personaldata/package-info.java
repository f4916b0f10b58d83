/**
 * Exports all of a person's data as one ZIP file. {@link
 * com.rechain.dao.user.identity.personaldata.PersonalDataZipWriter} writes this service's sections,
 * whose classes end in {@code Data}, and streams the other services' parts through {@link
 * com.rechain.dao.user.identity.personaldata.RemoteParts}. If a part cannot be read, the ZIP file
 * is left unterminated, so that it cannot be mistaken for complete.
 */
@NullMarked
package com.rechain.dao.user.identity.personaldata;

import org.jspecify.annotations.NullMarked;
