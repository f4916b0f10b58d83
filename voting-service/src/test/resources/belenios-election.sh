# shellcheck shell=sh
# An election that belenios-tool holds alone, into election.bel: weights, a blank, a changed vote, two of three trustees.
# BeleniosPeerIT defines the function "tool".
# With FIXTURE set, no vote is changed, as in our archives. That makes contracts/belenios/election.bel.
# The id, the rules and the question are those of an approval vote of ours, because the web app reads no other.
uuid=1CiXU8cRiC6DfkGZYNbM5y
name=01a2c5b8-b102-7b14-b2d0-03437a002670
rules=$(printf '{"method":{"mostApprovals":"2","none":true},"system":"approval"}' | sha256sum | cut -c 1-64)
printf 'ada,ada,40\nbob,bob,2\ncem,cem,1\n' >voters
tool setup generate-credentials --uuid "$uuid" --group Ed25519 --file voters
mv ./*.pubcreds public_creds.json

ceremony() { tool setup generate-trustee-key-threshold --group Ed25519 "$@"; }
for seat in 1 2 3; do
    ceremony --step 1 --threshold-context "$seat/2/3" >"name$seat"
    cat "$(cat "name$seat").cert" >>certs
done
for seat in 1 2 3; do
    ceremony --step 3 --threshold-context "$seat/2/3" --certs certs --key "$(cat "name$seat").key" >>polynomials
done
ceremony --step 4 --certs certs --polynomials polynomials
for seat in 1 2 3; do
    ceremony --step 5 --certs certs --key "$(cat "name$seat").key" <"$(cat "name$seat").vinput" >>outputs
done
ceremony --step 6 --certs certs --polynomials polynomials <outputs >threshold.json
tool setup generate-trustee-key --group Ed25519
cat ./*.pubkey >public_keys.jsons
tool setup make-trustees
printf '{"description":"rules %s, electorate %064d","name":"%s","questions":[%s]}' "$rules" 0 "$name" \
    '{"answers":["1","2","3"],"blank":true,"min":1,"max":2,"question":"options"}' >questions
tool setup make-election --uuid "$uuid" --group Ed25519 --template questions
tool archive init

vote() { # VOTER TICKS
    sed "s/.*\"$1\":\"\([^\"]*\)\".*/\1/" ./*.privcreds >credential
    echo "[[$2]]" >choice
    tool election generate-ballot --privcred credential --choice choice | tool archive add-event --type=Ballot
}
[ -n "${FIXTURE:-}" ] || vote ada 0,0,0,1
vote bob 1,0,0,0
vote cem 0,0,1,0
vote ada 0,1,1,0
tool archive add-event --type=EndBallots </dev/null
tool election compute-encrypted-tally | tool archive add-event --type=EncryptedTally

for seat in 1 3; do
    name=$(cat "name$seat")
    tool election decrypt-threshold --key "$name.key" --decryption-key "$name.dkey" --trustee-id $((seat + 1)) |
        tool archive add-event --type=PartialDecryption
done
tool election decrypt --privkey ./*.privkey --trustee-id 1 | tool archive add-event --type=PartialDecryption
tool election compute-result | tool archive add-event --type=Result
mv "$uuid.bel" election.bel
