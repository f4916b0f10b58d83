/**
 * Turns a file into rows of text: CSV, XLSX, ODS, vCard or addresses from a mail program. Begin
 * with {@link com.rechain.dao.user.spaces.imports.list.file.ListFiles}.
 */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.file;

import org.jspecify.annotations.NullMarked;
