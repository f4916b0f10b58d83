/**
 * Tracks which uploaded files the texts of proposals and comments refer to. media-service keeps
 * files that are in use, and withholds the files of hidden comments.
 */
@NullMarked
package com.rechain.dao.proposal.file;

import org.jspecify.annotations.NullMarked;
