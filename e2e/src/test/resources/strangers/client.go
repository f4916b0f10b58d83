// Sends requests with net/http. ForeignClient describes the lines on the standard input and output.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
)

type order struct {
	ID                        int
	Method, URL, Body, Answer string
	Headers                   map[string]string
}

func send(o order) (int, error) {
	body, err := os.ReadFile(o.Body)
	if err != nil {
		return 0, err
	}
	request, err := http.NewRequest(o.Method, o.URL, bytes.NewReader(body))
	if err != nil {
		return 0, err
	}
	for name, value := range o.Headers {
		request.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	answer, err := os.Create(o.Answer)
	if err != nil {
		return 0, err
	}
	defer answer.Close()
	_, err = io.Copy(answer, response.Body)
	return response.StatusCode, err
}

func main() {
	for orders := json.NewDecoder(os.Stdin); ; {
		var o order
		if orders.Decode(&o) != nil {
			return
		}
		go func() {
			if status, err := send(o); err != nil {
				fmt.Println(o.ID, err)
			} else {
				fmt.Println(o.ID, status)
			}
		}()
	}
}
