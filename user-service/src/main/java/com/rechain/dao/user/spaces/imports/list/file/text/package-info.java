/** Reads lists that are text: CSV, vCard and pasted addresses, in any usual encoding. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.file.text;

import org.jspecify.annotations.NullMarked;
