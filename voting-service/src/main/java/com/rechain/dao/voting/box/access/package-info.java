@NullMarked
package com.rechain.dao.voting.box.access;

import org.jspecify.annotations.NullMarked;
