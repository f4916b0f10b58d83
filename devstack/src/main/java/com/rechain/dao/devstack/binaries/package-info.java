/**
 * The files of the programs that are started: servers that are packed in Maven artifacts or npm
 * packages are unpacked, and missing libraries are named.
 */
@NullMarked
package com.rechain.dao.devstack.binaries;

import org.jspecify.annotations.NullMarked;
