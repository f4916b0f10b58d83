/**
 * Keeps memberships in the memory of each instance. user-service announces every change through
 * {@link com.rechain.dao.platform.domain.member.MemberChanges}, and {@link
 * com.rechain.dao.platform.domain.member.Memberships} answers from memory while that has its lease.
 */
@NullMarked
package com.rechain.dao.platform.domain.member;

import org.jspecify.annotations.NullMarked;
