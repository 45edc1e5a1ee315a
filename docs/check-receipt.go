// Checks a receipt of the ledger with Go's own libraries, and prints its entry.
//
//	go run check-receipt.go entry-12.tlog-proof "$(tail -1 key.txt)"
//
// It needs golang.org/x/mod. On Debian: install golang-golang-x-mod-dev, and set GO111MODULE=off GOPATH=/usr/share/gocode.
package main

import (
	"encoding/base64"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: check-receipt RECEIPT KEY")
	}
	top, checkpoint, _ := strings.Cut(string(must(os.ReadFile(os.Args[1]))), "\n\n")
	lines := strings.Split(top, "\n")
	if len(lines) < 3 || lines[0] != "c2sp.org/tlog-proof@v1" {
		log.Fatal("this is no receipt")
	}
	entry := must(base64.StdEncoding.DecodeString(strings.TrimPrefix(lines[1], "extra ")))
	index := must(strconv.ParseInt(strings.TrimPrefix(lines[2], "index "), 10, 64))
	var proof tlog.RecordProof
	for _, line := range lines[3:] {
		proof = append(proof, must(tlog.ParseHash(line)))
	}

	signed := must(note.Open([]byte(checkpoint), note.VerifierList(must(note.NewVerifier(os.Args[2])))))
	head := strings.Split(signed.Text, "\n")
	size, root := must(strconv.ParseInt(head[1], 10, 64)), must(tlog.ParseHash(head[2]))
	if err := tlog.CheckRecord(proof, size, root, index, tlog.RecordHash(entry)); err != nil {
		log.Fatal(err)
	}
	fmt.Println(string(entry))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
