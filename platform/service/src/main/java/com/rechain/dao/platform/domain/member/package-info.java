/**
 * Caches memberships in each instance. user-service announces every change through {@link
 * com.rechain.dao.platform.domain.member.MemberChanges}, and {@link
 * com.rechain.dao.platform.domain.member.Memberships} uses the cache while the instance holds its
 * lease.
 */
@NullMarked
package com.rechain.dao.platform.domain.member;

import org.jspecify.annotations.NullMarked;
