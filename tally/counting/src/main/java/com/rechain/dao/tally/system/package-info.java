/**
 * The voting systems. Each one has a public class that checks ballots and decides a finished tally.
 * The other classes do the counting that several systems share. They stay in this package, and not
 * in smaller ones, because they would have to be public there.
 */
@NullMarked
package com.rechain.dao.tally.system;

import org.jspecify.annotations.NullMarked;
