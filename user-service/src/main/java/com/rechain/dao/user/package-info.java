/**
 * Accounts, sign-in, spaces, members and their voting weights, in five packages.
 *
 * <p>{@link com.rechain.dao.user.identity} manages accounts and authentication. {@link
 * com.rechain.dao.user.spaces} manages memberships and their weights. {@link
 * com.rechain.dao.user.operator} lets the operators of the platform suspend accounts and close
 * spaces. {@link com.rechain.dao.user.chain} reads the holders of ERC-20 tokens. {@link
 * com.rechain.dao.user.shared} has their common code.
 *
 * <p>{@code operator} uses {@code spaces}, {@code spaces} uses {@code identity}, both use {@code
 * chain}, and never the other way round. A lower package calls a higher one only through an
 * interface of its own, such as {@link
 * com.rechain.dao.user.identity.account.extension.AccountClosingStep}.
 *
 * <p>Every change commits together with its event.
 */
@NullMarked
package com.rechain.dao.user;

import org.jspecify.annotations.NullMarked;
