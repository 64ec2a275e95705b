// Reads an expression a line as JSON, and prints its first times after the year 2026 in Unix time, or null if it is invalid.
package main

import (
	"encoding/json"
	"log"
	"os"
	"time"

	"github.com/robfig/cron/v3"
)

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for in.More() {
		var expression string
		if err := in.Decode(&expression); err != nil {
			log.Fatal(err)
		}
		if err := out.Encode(firstTimes(expression)); err != nil {
			log.Fatal(err)
		}
	}
}

func firstTimes(expression string) []int64 {
	schedule, err := cron.ParseStandard(expression)
	if err != nil {
		return nil
	}
	times := []int64{}
	for at := schedule.Next(time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)); !at.IsZero() && len(times) < 30; at = schedule.Next(at) {
		times = append(times, at.Unix())
	}
	return times
}
