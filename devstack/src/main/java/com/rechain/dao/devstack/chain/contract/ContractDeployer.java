package com.rechain.dao.devstack.chain.contract;

import com.rechain.dao.devstack.chain.EthereumEncoding;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.launch.ResourceFiles;

/** Deploys the compiled contracts. */
final class ContractDeployer {

    static final String DEPLOYER = Signer.demo(0).address();

    private ContractDeployer() {}

    /** Deploys the named contract and returns its address. */
    static String deploy(LocalChain chain, String contract, Object... arguments) {
        String code =
                ResourceFiles.text(ContractDeployer.class, "/chain/" + contract + ".hex").strip();
        return chain.deploy(DEPLOYER, code + EthereumEncoding.arguments(arguments));
    }
}
