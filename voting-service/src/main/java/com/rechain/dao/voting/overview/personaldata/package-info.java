/** Exports the personal data that this service stores. */
@NullMarked
package com.rechain.dao.voting.overview.personaldata;

import org.jspecify.annotations.NullMarked;
