// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// A contract wallet for tests: it accepts the signatures of its owner (ERC-1271).
contract OwnedWallet {
    address private _owner;

    constructor(address owner) {
        _owner = owner;
    }

    function changeOwner(address owner) external {
        require(msg.sender == _owner);
        _owner = owner;
    }

    function isValidSignature(bytes32 hash, bytes calldata signature) external view returns (bytes4) {
        require(signature.length == 65);
        address signer = ecrecover(hash, uint8(signature[64]), bytes32(signature[:32]), bytes32(signature[32:64]));
        return signer == _owner ? this.isValidSignature.selector : bytes4(0xffffffff);
    }
}

/// Deploys a wallet at an address that is known before (ERC-6492).
contract WalletFactory {
    function create(address owner) external returns (address) {
        return address(new OwnedWallet{salt: 0}(owner));
    }
}
