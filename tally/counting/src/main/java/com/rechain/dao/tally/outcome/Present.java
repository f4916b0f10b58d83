package com.rechain.dao.tally.outcome;

import java.math.BigInteger;

/** A meeting's attendance: the number of voters present in person or by proxy, and their weight. */
public record Present(long voters, BigInteger weight) {}
