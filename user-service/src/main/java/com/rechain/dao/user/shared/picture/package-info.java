/**
 * The pictures of people and spaces. media-service stores the files, and accounts and spaces store
 * their keys. This package reports to media-service which files are in use.
 */
@NullMarked
package com.rechain.dao.user.shared.picture;

import org.jspecify.annotations.NullMarked;
