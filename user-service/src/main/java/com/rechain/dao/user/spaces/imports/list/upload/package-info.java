/** The upload of a list: its purpose, who may send it, its concurrency limit and its errors. */
@NullMarked
package com.rechain.dao.user.spaces.imports.list.upload;

import org.jspecify.annotations.NullMarked;
