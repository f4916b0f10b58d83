/**
 * What spaces store about a person: the sections for the archive that people can download, and the
 * erasure of addresses and texts when an account is closed or an invitation is old.
 */
@NullMarked
package com.rechain.dao.user.spaces.personal.personaldata;

import org.jspecify.annotations.NullMarked;
