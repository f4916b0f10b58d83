/**
 * Compares {@code access/routes.txt} with the platform: who may do what. {@link
 * com.rechain.dao.e2e.access.AccessTable} reads the file, and {@link
 * com.rechain.dao.e2e.access.SampleRequest} a request for each of its rows. {@link
 * com.rechain.dao.e2e.access.AccessIT} founds a {@link com.rechain.dao.e2e.access.RoleSpace} with
 * one person per role, and lets {@link com.rechain.dao.e2e.access.RoleCheck} send every request as
 * everyone.
 */
@NullMarked
package com.rechain.dao.e2e.access;

import org.jspecify.annotations.NullMarked;
