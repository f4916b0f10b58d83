package com.rechain.dao.devstack.chain.contract;

import com.rechain.dao.devstack.chain.Encoding;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Deploys the compiled contracts. */
final class Bytecode {

    static final String DEPLOYER = Signer.demo(0).address();

    private Bytecode() {}

    /** Deploys the named contract and returns its address. */
    static String deploy(LocalChain chain, String contract, Object... arguments) {
        try (InputStream in = Bytecode.class.getResourceAsStream("/chain/" + contract + ".hex")) {
            String code = new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
            return chain.deploy(DEPLOYER, code + Encoding.arguments(arguments));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
